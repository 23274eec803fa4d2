// English messages about the files of a folder: what was read, and which stacks are not checked.

export const loading = {
  notDeployed: (paths: string) =>
    `no command deploys ${paths}, so the check leaves that out (to add it, list it under stacks: in swarmlab.yml)`,
  notForProduction: (paths: string) =>
    `the check leaves out ${paths}, for a word such as dev or old in the path (to add it, list it under stacks: in swarmlab.yml)`,
  otherFiles: (stack: string, paths: string, others: string) =>
    `the stack ${stack} is ${paths}, without ${others}`,
  samePort: (paths: string, stack: string, port: string) =>
    `${paths} is not deployed, because ${stack} has the port ${port}`,
  rejectedAndUnused: (error: string) =>
    `this file is not deployed as a stack, because Docker rejects it: ${error}`,
  rejectedAsWritten: (error: string) =>
    `the file seems to be a template, and Docker rejects it as it is written: ${error}`,
  rejectedWithout: (variables: string, error: string) => `it needs a value for ${variables}: ${error}`,
  needsSkipped: (stack: string) => `it needs the stack ${stack}, which could not be deployed`,
  stackRejected: (stack: string) => `Docker rejects the stack ${stack}`,
  stackDeployed: () => 'the stack is deployed',
  deployedAnyway: (path: string) => `${path} is deployed, although no command in the folder does that`,
  variablesFrom: (files: string) => `the variables in ${files} are exported before the stacks are deployed`,
  mountedFrom: (source: string, path: string) => `${source} has the content of ${path} in the project`,
};
