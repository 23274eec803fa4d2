// Changes the machines of a script or a scenario, and adds commands to its set-up.

import { withFlagsAfter } from './flags.ts';
import { editLines } from './lines.ts';

const clusterLine = /^lab cluster /;
/** The first line of a scenario's function. */
const functionLine = /\b(?:setup|script)\(lab\b.*\{$/;

/** @param action such as `use 5 managers, with manager4 in zone=b and manager5 in zone=c` */
export function withMachines(given: string, action: string): string {
  const [, size, role, model] = /^use (\d+) (manager|worker)s?(?: like (\w+))?/i.exec(action) ?? [];
  const program = model === undefined ? given : withCopies(given, model, Number(size));
  const places = Array.from(
    action.matchAll(/(\w+\d+) (?:in|to|the label) (\S+=\S+(?: and \S+=\S+)*)/g),
    ([, machine = '', labels = '']) => ({ machine, labels: labels.split(/,| and /).filter(Boolean) }),
  );
  const [, shared = '', added = ''] = /the label (\S+=\S+(?: and \S+=\S+)*) on (.*)/.exec(action) ?? [];
  for (const machine of added.match(/\w+\d+/g) ?? []) {
    const zone = places.find((each) => each.machine === machine)?.labels ?? [];
    places.push({ machine, labels: [...zone, ...shared.split(' and ')] });
  }
  if (size === undefined && places.length === 0) throw new Error(`cannot follow "${action}"`);
  if (isScenario(program))
    return places.reduce(
      withNode,
      role ? program.replace(new RegExp(`\\b${role}s: \\d+`), `${role}s: ${size}`) : program,
    );
  return editLines(program, clusterLine, (line) =>
    places
      .flatMap(({ machine, labels }) => labels.map((label) => `${machine}:${label}`))
      .reduce(withLabel, role ? withFlagsAfter(/^lab cluster/, line, `--${role}s ${size}`) : line),
  );
}

/** Describes the machines after `model`, up to the number `last`, as the program describes that one. */
function withCopies(program: string, model: string, last: number): string {
  const [, role = '', number] = /^(\D+)(\d+)$/.exec(model) ?? [];
  const names = Array.from({ length: last - Number(number) }, (_, i) => role + (Number(number) + i + 1));
  const copied = (text: string, separator: string): string =>
    [text, ...names.map((name) => text.replace(model, name))].join(separator);
  if (isScenario(program))
    return program.replace(new RegExp(`\\b${model}: (?:\\w+|\\{(?:[^{}]|\\{[^{}]*\\})*\\})`), (entry) =>
      copied(entry, ', '),
    );
  return editLines(program, clusterLine, (line) =>
    line.replace(new RegExp(`\\b${model}[:=][^\\s,;]+`, 'g'), (value) => copied(value, ',')),
  );
}

/** @param label such as `worker1:zone=a` */
function withLabel(line: string, label: string): string {
  const present = new RegExp(`\\b${label.split('=')[0]}=[^\\s,;]+`);
  return present.test(line) ? line.replace(present, label) : line.replace(/;|$/, ` --label ${label}$&`);
}

/** Replaces the machine's entry in `nodes`. */
function withNode(program: string, { machine, labels }: { machine: string; labels: string[] }): string {
  const pairs = labels.map((label) => label.replace(/=(.*)/, ": '$1'"));
  const entry = `${machine}: { labels: { ${pairs.join(', ')} } }`;
  const present = new RegExp(`\\b${machine}: (?:\\w+|\\{ labels: \\{.*?\\} \\})`);
  if (present.test(program)) return program.replace(present, entry);
  if (program.includes('nodes: {')) return program.replace('nodes: {', `nodes: { ${entry},`);
  return program.replace(/\bmanagers: \d+/, `$&, nodes: { ${entry} }`);
}

/** Changes the flags of the same command where the program has it. Any other command runs first. */
export function withCommand(program: string, command: string): string {
  const [, name = '', flags = '', node = ''] =
    /^(?:docker |lab )(stack deploy|balancer|swarm update|node update) (--\S+(?: \S+)?)( \S+)?$/.exec(
      command,
    ) ?? [];
  const same = new RegExp(`${name} ${name.endsWith('update') ? `.*${flags.split(' ')[0]}.*${node}\\b` : ''}`);
  if (name !== '' && same.test(program))
    return editLines(program, same, (line) => withFlagsAfter(new RegExp(name), line, flags));
  // A machine must have joined, and a file must exist, before it can be changed or copied.
  if (/^(for|docker node) /.test(command) && /^lab property /m.test(program))
    return program.replace(/^(?=lab property )/m, () => `${command}\n`);
  if (!isScenario(program)) return editLines(program, clusterLine, (line) => `${line}\n${command}`);
  if (!command.startsWith('docker ')) throw new Error(`a scenario cannot run "${command}"`);
  return editLines(
    program,
    functionLine,
    (line) => `${line}\nlab.docker("${command.slice('docker '.length)}");`,
  );
}

function isScenario(program: string): boolean {
  return program.split('\n').some((line) => functionLine.test(line));
}
