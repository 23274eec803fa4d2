import { Session } from '../../../../src/lab/session/session.ts';
import { defaultCluster } from '../../../../src/lab/setup/cluster.ts';
import { masked, separateValues } from '../../../../src/tools/io/hiding/masks.ts';
import { hidePastValuesIn } from '../../../../src/tools/io/hiding/watch.ts';

const session = new Session({ cluster: defaultCluster, seed: '1', fresh: true });

/** Masks `text` after `docker service create` has had the arguments in `line`. */
export function shown(line: string, text = line) {
  return separateValues()(() => {
    hidePastValuesIn(session, [`docker service create ${line}`]);
    return masked(text);
  });
}
