// Chooses the run of a script that release 1.2 or 1.3 has exported. With the same seed, those releases can give two
// runs, and the script does not say which one it has recorded. Docker can do both, and a kept failure must not pass.

import { possibleRaces } from '../../lab/session/export/header.ts';
import { defaultSeed } from '../../simulation/sim/seed.ts';
import { printError } from '../io/output.ts';
import { type Script, scriptWorkload } from './script-workload.ts';
import { runTestSync } from './test.ts';
import type { Fill } from './workload.ts';

/** Takes the run of 1.3, unless only that of 1.2 fails. Warns if their verdicts differ. */
export function chosenRaces(script: Script, fill: Fill): Pick<Script, 'races'> {
  const [newer, older] = possibleRaces(script.text);
  if (newer === undefined || older === undefined) return {};
  const attempt = (races: typeof newer) => {
    const workload = scriptWorkload({ ...script, races }, fill);
    const { session, failure } = runTestSync({ workload, seed: defaultSeed }, { hasStory: false });
    const hasFailed =
      failure !== undefined || session.properties.hasFailed || session.failedAssertions.length > 0;
    return { hasFailed, met: session.metRaces };
  };
  const { hasFailed, met } = attempt(newer);
  const decisive = newer.filter((name) => !older.includes(name) && met.some((each) => each.name === name));
  if (decisive.length === 0 || attempt(older).hasFailed === hasFailed) return {};
  const lines = decisive.map((name) => `lab race ${name} ${hasFailed ? 'never' : 'random'}`).join('; ');
  const [failing, passing] = hasFailed ? ['1.3', '1.2'] : ['1.2', '1.3'];
  printError(
    `warning: ${script.file} fails in swarmlab ${failing} and passes in ${passing}, and does not say which has exported it, so the failing run is taken: for the other, add \`${lines}\` after \`lab cluster\``,
  );
  return { races: hasFailed ? newer : older };
}
