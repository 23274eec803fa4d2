// The dialogs about files, which are one download.

export { CheckDialog } from '../check/dialog.tsx';
export { Editor } from './editor.tsx';
