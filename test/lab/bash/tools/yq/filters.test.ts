// The filters, options and formats of yq.

import { expect, test } from 'vitest';
import { runWith } from '../../../shell/run.ts';
import { cases } from './cases.ts';
import { files } from './files.ts';

const separator = '=====\n';

/** Each line runs in a copy of the files. */
const script = cases
  .map(([line], i) => `cp -r /lab /tmp/${i}; cd /tmp/${i}; ${line}\necho "exit $?"; echo =====`)
  .join('\n');
const outputs = (await runWith(script, files)).out.split(separator);

test.each(cases.map(([line, exitCode, output], i) => ({ line, exitCode, output, i })))(
  '$line',
  ({ exitCode, output, i }) => expect(outputs[i]).toBe(`${output}exit ${exitCode}\n`),
);
