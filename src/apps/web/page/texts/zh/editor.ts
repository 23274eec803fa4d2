// Chinese texts of the file editor.

import type { editorTexts as english } from '../en/editor.ts';

export const editorTexts: typeof english = {
  files: '文件',
  fileName: '文件名',
  fileContent: '文件内容',
  filePlaceholder: '输入或粘贴堆栈文件或脚本。',
  newFile: '新建文件',
  saveAndClose: '保存并关闭',
  discard: '放弃修改',
  deploy: '部署',
  runScript: '运行',
  check: '故障检查',
  checking: '正在另一个集群中测试这个文件……',
  checkDone: '报告',
  checkOutdated: '这是文件修改之前的报告',
  checkFailed: '未能检查这个文件。',
  checkNotLoaded: '无法加载检查功能。请检查网络连接后重试。',
  applyFixes: '把修复应用到文件',
};
