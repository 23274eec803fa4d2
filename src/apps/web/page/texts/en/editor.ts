// English texts of the file editor.

export const editorTexts = {
  files: 'Files',
  fileName: 'File name',
  fileContent: 'File content',
  filePlaceholder: 'Type or paste a stack file or a script.',
  newFile: 'New file',
  saveAndClose: 'Save and close',
  discard: 'Discard changes',
  deploy: 'Deploy',
  runScript: 'Run',
  check: 'Check against failures',
  checking: 'Testing the file in a separate swarm …',
  checkDone: 'Report',
  checkOutdated: 'Report for an earlier version of the file',
  checkFailed: 'The file was not checked.',
  checkNotLoaded: 'The check could not be loaded. Check your connection and try again.',
  applyFixes: 'Apply fixes to the file',
};
