// Flags that many commands share.

import { bool, type Flag, filter, string } from './flag.ts';

export const filterFlag: Flag = {
  name: 'filter',
  shorthand: 'f',
  kind: filter,
  usage: 'Filter output based on conditions provided',
};

/** `--format` of list commands. */
export const listFormatFlag: Flag = {
  name: 'format',
  kind: string,
  usage: `Format output using a custom template:
'table':            Print output in table format with column headers (default)
'table TEMPLATE':   Print output in table format using the given Go template
'json':             Print in JSON format
'TEMPLATE':         Print output using the given Go template.
Refer to https://docs.docker.com/go/formatting/ for more information about formatting output with templates`,
};

/** `--format` of commands that print a stream of objects. */
export const eventFormatFlag: Flag = {
  name: 'format',
  kind: string,
  usage: `Format output using a custom template:
'json':             Print in JSON format
'TEMPLATE':         Print output using the given Go template.
Refer to https://docs.docker.com/go/formatting/ for more information about formatting output with templates`,
};

export const quietIdsFlag: Flag = {
  name: 'quiet',
  shorthand: 'q',
  kind: bool,
  usage: 'Only display IDs',
};

/** `--format` of inspect commands. */
export const inspectFormatFlag: Flag = { ...eventFormatFlag, shorthand: 'f' };

/** `--signal` of commands that stop containers. */
export const signalFlag: Flag = {
  name: 'signal',
  shorthand: 's',
  kind: string,
  usage: 'Signal to send to the container',
};

/** The flags of both `docker logs` and `docker service logs`. */
export const logFlags: readonly Flag[] = [
  { name: 'follow', shorthand: 'f', kind: bool, usage: 'Follow log output' },
  {
    name: 'since',
    kind: string,
    usage: 'Show logs since timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m" for 42 minutes)',
  },
  {
    name: 'tail',
    shorthand: 'n',
    kind: string,
    usage: 'Number of lines to show from the end of the logs',
    defaultValue: 'all',
  },
  { name: 'timestamps', shorthand: 't', kind: bool, usage: 'Show timestamps' },
];

/** `--platform` of commands that may pull an image. */
export const platformFlag: Flag = {
  name: 'platform',
  kind: string,
  usage: 'Set platform if server is multi-platform capable',
  version: '1.32',
};
