// The menu entries that extend or divide a swarm: a label, a new machine, a new service and a partition.

import type { MachineViewModel, ViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import { servicesOf } from '../diagram/swarms.ts';
import { pictureOf } from '../state/comparison.ts';
import { texts } from '../texts/texts.ts';
import type { Action } from './actions.ts';
import { type Choice, openMenu } from './menu.tsx';

const label = 'disk=ssd';

function unusedName(stem: string, taken: readonly { readonly name: string }[]): string {
  let number = 1;
  while (taken.some(({ name }) => name === `${stem}${number}`)) number += 1;
  return `${stem}${number}`;
}

export function labelAction({ name, labels }: MachineViewModel): Action {
  const has = labels?.includes(label) === true;
  return {
    what: texts.value.actions.label(label, has),
    line: `docker node update ${has ? '--label-rm disk' : `--label-add ${label}`} ${name}`,
  };
}

/** Puts the machine on one side with a machine of the other role. Empty if the other side would have no pair. */
export function partitionActions(
  { name, role, swarm }: MachineViewModel,
  machines: readonly MachineViewModel[],
): readonly Action[] {
  const others = machines.filter((each) => each.swarm === swarm && each.name !== name);
  const partner = others.find((each) => each.role !== role) ?? others[0];
  if (partner === undefined || others.length < 3) return [];
  const rest = others.filter((each) => each !== partner).map((each) => each.name);
  return [
    {
      what: texts.value.actions.partition(partner.name),
      line: `lab partition ${name},${partner.name} ${rest.join()}`,
      breaks: true,
    },
  ];
}

/** Opens a second menu in the place of the first. @param isBeside it is for the comparison branch */
export function addChoice(isBeside = false): Choice {
  const what = texts.value.actions.add;
  const entries = () => addActions(pictureOf(isBeside)).map((action) => ({ ...action, isBeside }));
  // Closing the first menu has moved the focus back to its opener.
  const choose = () =>
    document.activeElement instanceof HTMLElement && openMenu(document.activeElement, what, entries);
  return { what, choose };
}

function addActions(picture: ViewModel | undefined): readonly Action[] {
  const { actions } = texts.value;
  const create = `docker service create -d --name ${unusedName('app', servicesOf(picture))}`;
  return [
    ...(['worker', 'manager'] as const).map((role) => ({
      what: actions.addMachine[role],
      line: `lab node add ${unusedName(role, picture?.machines ?? [])} --role ${role}`,
    })),
    { what: actions.addService, line: `${create} --replicas 3 nginx:1.28` },
    { what: actions.addGlobalService, line: `${create} --mode global nginx:1.28` },
    {
      what: actions.addPinnedService(label),
      line: `${create} --constraint node.labels.disk==ssd nginx:1.28`,
    },
  ];
}
