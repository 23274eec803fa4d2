// Chinese texts of the file editor.

import type { editorTexts as english } from '../en/editor.ts';

export const editorTexts: typeof english = {
  files: '文件',
  fileName: '文件名',
  fileContent: '文件内容',
  filePlaceholder: '输入或粘贴堆栈文件或脚本。',
  newFile: '新建文件',
  deleteFile: '删除文件',
  saveAndClose: '保存并关闭',
  discard: '放弃修改',
  deploy: '部署',
  runScript: '运行',
};
