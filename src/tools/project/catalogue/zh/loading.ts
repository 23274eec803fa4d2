// Chinese messages about the files of a folder.

import { zh } from '../../../../lab/explain/catalogue/zh/spacing.ts';
import type { loading as english } from '../en/loading.ts';

export const loading: typeof english = {
  notDeployed: (paths) =>
    zh`没有命令部署${paths}，所以检查不包含它（如需包含，请列在 swarmlab.yml 的 stacks: 下）`,
  notForProduction: (paths) => zh`从路径看，${paths}没有部署（如需包含，请列在 swarmlab.yml 的 stacks: 下）`,
  otherFiles: (stack, paths, others) => zh`stack ${stack}由${paths}组成，不含${others}`,
  samePort: (paths, stack, port) => zh`${paths}没有部署，因为${stack}已占用端口${port}`,
  rejectedAndUnused: (error) => zh`这个文件不作为 stack 部署，因为 Docker 拒绝它：${error}`,
  rejectedAsWritten: (error) => zh`这个文件似乎是模板，而 Docker 拒绝它的原文：${error}`,
  rejectedWithout: (variables, error) => zh`它需要${variables}的值：${error}`,
  needsSkipped: (stack) => zh`它需要 stack ${stack}，而后者无法部署`,
  stackRejected: (stack) => zh`Docker 拒绝 stack ${stack}`,
  stackDeployed: () => '部署这个 stack',
  deployedAnyway: (path) => zh`${path}已部署，尽管文件夹里没有命令部署它`,
  variablesFrom: (files) => zh`部署之前已导出${files}中的变量`,
  mountedFrom: (source, path) => zh`${source}的内容与项目中的${path}相同`,
};
