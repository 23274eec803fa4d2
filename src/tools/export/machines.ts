// Declares the machines that a real swarm must have to run an exported test.

import { listOf } from '../../lab/base/wording.ts';
import type { MachineShape } from '../../simulation/cluster/shape.ts';
import { labelWords } from './targets.ts';
import { declaration } from './words.ts';

/**
 * @param texts the commands and properties, in which the exported script replaces simulated machine names by real ones
 * @param services the names of the services. A machine with the same name as a service must keep its name
 */
export function machineLines(
  machines: readonly MachineShape[],
  texts: readonly string[],
  services: readonly string[],
): readonly string[] {
  // Ignore comments and `lab cluster`, because a name there does not mean that the workload uses that machine.
  const text = texts.join('\n').replace(/^\s*(?:#|lab cluster\b(?:.*\\\n)*).*/gm, '');
  const words = new Set(text.match(/[\w.-]+/g));
  // Find computed names, such as `manager$i`, `"worker"${n}`, `worker{1,2}` or `${role}1` with `role=worker`.
  const stems = new Set(text.match(/[\w.-]+(?=["']*[$`{%])/g));
  const hasComputedStem = /\$\{\w+\}["']*[\d$]|\$\w+["']*\$/.test(text);
  const computed = machines
    .map(({ name }) => name)
    .filter((name) =>
      [name.replace(/\d+$/, ''), name.slice(0, -1)].some(
        (stem) => stems.has(stem) || (hasComputedStem && words.has(stem)),
      ),
    );
  const named = machines.map(({ name }) => name).filter((name) => words.has(name));
  return [
    '# machine NAME ROLE AVAILABILITY LABEL...: the swarm must have one like each.',
    ...machines.map(({ name, role, availability = 'active', labels = [], engineLabels = [] }) => {
      const keepsName = services.some((service) => service === name || service.endsWith(`_${name}`));
      const all = labelWords({ labels: [...labels, ...engineLabels] });
      return declaration(
        'machine',
        name,
        role,
        availability,
        ...all,
        ...(keepsName ? [`hostname=${name}`] : []),
      );
    }),
    ...(named.length === 0
      ? []
      : [
          '# The workload names these. Their names are replaced by those of the real machines.',
          declaration('named', ...named),
        ]),
    ...(computed.length === 0
      ? []
      : [
          '# It may compute these names. They are replaced in the arguments of docker, ssh and lab.',
          declaration('computed', ...computed),
        ]),
  ];
}

export function sizeNotes(machines: readonly MachineShape[]): readonly string[] {
  const sized = machines.filter(({ cpus, memoryBytes, platform, generic, plugins, csi }) =>
    [cpus, memoryBytes, platform, generic, plugins, csi].some((each) => each !== undefined),
  );
  const engines = [...new Set(machines.flatMap(({ engineVersion }) => engineVersion ?? []))];
  const own = sized.length === 0 ? '' : `, except as set for ${listOf(sized.map(({ name }) => name))}`;
  return [
    `the sizes, platforms and plugins of the machines are not checked: swarmlab's have 4 CPUs and 8 GiB${own}`,
    ...(engines.length === 0
      ? []
      : [`the versions of the engines are not checked: the prediction is for ${listOf(engines)}`]),
    ...(machines.some(({ ticks }) => ticks !== undefined)
      ? ['the Raft ticks are left out: Docker rejects them in daemon.json, so real managers have 10 and 1']
      : []),
  ];
}
