// Each feature through each of its interfaces, at a usual size and at ten times that size.

import { bashJobs } from './bash.ts';
import { commandJobs } from './command.ts';
import { benchJobs, type Interface } from './job.ts';
import { libraryJobs } from './library.ts';
import { pageJobs } from './page.ts';
import { serverJobs } from './server.ts';

const interfaces: readonly Interface[] = [
  { name: 'command', jobs: commandJobs, isCold: true },
  { name: 'bash', jobs: bashJobs },
  { name: 'library', jobs: libraryJobs },
  { name: 'server', jobs: serverJobs },
  { name: 'page', jobs: pageJobs },
];

export const interfaceSuites = interfaces.map(
  (each) => [`interfaces/${each.name}`, (row: string) => benchJobs(each, row)] as const,
);
