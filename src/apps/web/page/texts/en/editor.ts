// English texts of the file editor.

export const editorTexts = {
  files: 'Files',
  fileName: 'File name',
  fileContent: 'File content',
  filePlaceholder: 'Type or paste a stack file or a script.',
  newFile: 'New file',
  deleteFile: 'Delete file',
  saveAndClose: 'Save and close',
  discard: 'Discard changes',
  deploy: 'Deploy',
  runScript: 'Run',
};
