// Exports the file editor and the dialog of `swarmlab check` from one module, so that they are downloaded together.

export { CheckDialog } from '../check/dialog.tsx';
export { Editor } from './editor.tsx';
