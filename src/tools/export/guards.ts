// Audits a user's script before it is exported to a real swarm (audit/audit.ts), and declares what the exported script
// must set up for the audit to hold: the files of the scratch folder in which it runs, and the variables to unset.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { scriptFolder } from '../../lab/base/script-folder.ts';
import { count } from '../../lab/base/wording.ts';
import { FileTree } from '../../lab/bash/files.ts';
import { sha256 } from '../../simulation/model/encoding/sha256.ts';
import type { WorkloadFiles } from '../run/workload-files.ts';
import { Audit, type UnsafeLine } from './audit/audit.ts';
import { ScratchFiles } from './audit/files.ts';
import { isWithin, startFolder } from './audit/values.ts';
import { declaration } from './words.ts';

export interface Script {
  readonly text: string;
  /** The files in the script's folder. The files that its simulated runs have read go into the scratch folder. */
  readonly files?: WorkloadFiles;
}

export function auditScript(name: string, { text, files }: Script, machines: readonly string[]): Audit {
  const tree = new FileTree(() => 0);
  tree.makeFolder(scriptFolder);
  files?.fill(tree);
  const scratch = new ScratchFiles(tree);
  for (const [path] of files?.data.texts ?? []) scratch.include(startFolder + path);
  return new Audit(name, text, scratch, machines);
}

export function lineText({ file, line, text }: UnsafeLine): string {
  return `${file}: line ${line}: ${text.replace(/\p{Cc}/gu, ' ')}`;
}

export function refusalOf(lines: readonly UnsafeLine[]): ScenarioFailure {
  return new ScenarioFailure(
    [
      `${count(lines.length, 'line')} could act on the computer that runs the exported script, or outside the swarm:`,
      ...lines.flatMap((line) => [`  ${lineText(line)}`, `    ${line.reason}`]),
      'To export it all the same, pass --allow-unsafe.',
    ].join('\n'),
  );
}

/** A file's hash is cut to this length, enough to notice an edit. A whole hash could reveal a weak `.env` password. */
const checksumDigits = 6;

export function guardLines(name: string, { files, hiddenVariables, unsafeLines }: Audit): readonly string[] {
  const whole = [...files.copies].flatMap(([path, kind]) => (kind === 'copy' ? path : []));
  const isCovered = (path: string): boolean =>
    whole.some((other) => other !== path && (other === '.' || isWithin(other, path)));
  return [
    '# The files of the scratch folder, and the variables that the workload does not inherit.',
    declaration('in_scratch_folder', name),
    ...[...files.copies].flatMap(([path, kind]) =>
      path === name || isCovered(path) ? [] : declaration(kind, path),
    ),
    ...[...files.checked].map(([path, text]) =>
      declaration('checked', path, text === undefined ? 'absent' : sha256(text).slice(0, checksumDigits)),
    ),
    ...[...files.windowsScripts].map((path) => declaration('windows_script', path)),
    ...(hiddenVariables.size > 0 ? [declaration('hide', ...hiddenVariables)] : []),
    ...unsafeLines.map((line) => declaration('unsafe', lineText(line))),
  ];
}
