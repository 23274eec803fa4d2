// Finds a machine, task or service by its name, where there are too many to see at once.

import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { explain } from '../state/explanation.ts';
import { machines, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { deedsOfService } from './actions.ts';
import { openMachine } from './machine-menu.ts';
import { openMenu } from './menu.tsx';

const most = 8;
const wish = signal('');

interface Found {
  readonly name: string;
  readonly where: string;
  readonly open: (button: HTMLElement) => void;
}

function found(): readonly Found[] {
  const text = wish.value.trim().toLowerCase();
  if (text === '') return [];
  const all: Found[] = [];
  const fits = (name: string) => name.toLowerCase().includes(text);
  for (const service of swarm.value?.services ?? []) {
    if (fits(service.name))
      all.push({
        name: service.name,
        where: service.image,
        open: (at) => openMenu(at, service.name, deedsOfService(service)),
      });
  }
  for (const { name, tasks } of machines.value) {
    if (all.length > 200) break;
    if (fits(name))
      all.push({
        name,
        where: texts.value.tasksOf('', tasks.length),
        open: (at) => openMachine(at, name),
      });
    for (const task of tasks)
      if (fits(task.name))
        all.push({
          name: task.name,
          where: name,
          open: () => void explain({ name: task.name, task: task.id }),
        });
  }
  // The exact name first, then those that begin with it.
  const rank = ({ name }: Found) =>
    name.toLowerCase() === text ? 0 : name.toLowerCase().startsWith(text) ? 1 : 2;
  return all.sort((a, b) => rank(a) - rank(b)).slice(0, most);
}

export function Find(): JSX.Element {
  const t = texts.value;
  const results = found();
  return (
    <div class="stack tight">
      <label class="find">
        <input
          id="find"
          type="search"
          placeholder={t.find}
          aria-label={t.find}
          value={wish.value}
          onInput={(event) => {
            wish.value = event.currentTarget.value;
          }}
        />
        <kbd>/</kbd>
      </label>
      {wish.value.trim() !== '' && (
        <ul class="found">
          {results.length === 0 && <li class="soft">{t.nothingFound}</li>}
          {results.map(({ name, where, open }) => (
            <li key={`${name} ${where}`}>
              <button type="button" class="try" onClick={(event) => open(event.currentTarget)}>
                <b>{name}</b> <span class="soft">{where}</span>
              </button>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
