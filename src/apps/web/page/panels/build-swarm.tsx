// The form that chooses the machines from which the user builds a swarm by hand.

import type { JSX } from 'preact';
import { barePlan, zoneNames } from '../../first-plan.ts';
import type { WorldSource } from '../../protocol.ts';
import { texts } from '../texts/texts.ts';

/** Each machine is joined by hand, so the limits are low. `lab cluster` makes larger swarms. */
const fields = [
  { name: 'managers', min: 1, max: 7, defaultValue: 1 },
  { name: 'workers', min: 0, max: 20, defaultValue: 2 },
  { name: 'zones', min: 0, max: zoneNames.length, defaultValue: 0 },
] as const;

export function BuildSwarm({ onChoose }: { readonly onChoose: (world: WorldSource) => void }): JSX.Element {
  const t = texts.value;
  return (
    <form
      class="stack"
      onSubmit={(event) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget);
        const count = (name: string): number => Number(form.get(name));
        onChoose({ kind: 'plan', plan: barePlan(count('managers'), count('workers'), count('zones')) });
      }}
    >
      <div class="row counts">
        {fields.map((field) => (
          <label key={field.name} class="field">
            {t.machineCounts[field.name]}
            <input type="number" required {...field} />
          </label>
        ))}
      </div>
      <p class="soft">{t.zonesNote}</p>
      <button type="submit" class="button">
        {t.createMachines}
      </button>
    </form>
  );
}
