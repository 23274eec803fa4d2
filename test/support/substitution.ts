import type { Lab } from '../../src/index.ts';

/** Replaces `$(ssh HOST docker ...)` in a line of advice with its output, as a shell would. */
export function withSubstitution(lab: Lab, line: string): string {
  return line.replace(/\$\(ssh (\S+) docker ([^)]*)\)/, (_, host, command) =>
    lab.at(host).docker(command).trim(),
  );
}
