// Applies the changes of a fix to a workload: as `--set` settings where possible, and otherwise through session hooks.

import { fileChanges } from '../../lab/fixes/forms.ts';
import type { ServiceAmendment } from '../../lab/session/session.ts';
import { withSet } from '../run/settings.ts';
import { type Workload, withCluster } from '../run/workload.ts';
import type { RemedyPart } from './remedy-part.ts';
import { replicasSetting } from './service-parts.ts';

/**
 * Returns a function that gives a workload the changes, as if its author had made them.
 * @param overridden receives each change that an update of the service would have undone
 */
export function amendmentOf(
  changes: readonly RemedyPart[],
  overridden: Set<RemedyPart>,
): (workload: Workload) => Workload {
  const amendService: ServiceAmendment = (given, occasion) =>
    changes.reduce((spec, candidate) => {
      const { service, setting, settings } = candidate;
      // A script may scale a service on purpose.
      if (service?.name !== spec.name || setting === replicasSetting) return spec;
      const isOverridden = occasion === 'update' && fileChanges(spec, service.change).length > 0;
      if (isOverridden) overridden.add(candidate);
      return isOverridden || settings === undefined ? service.change(spec) : spec;
    }, given);
  const set = changes.flatMap(({ settings }) => settings?.set ?? []);
  return (original) => {
    const workload = withSet(original, set);
    return withCluster(
      {
        ...workload,
        start: (session, io) => {
          session.amendService = amendService;
          const amendSwarm = (): void => {
            session.swarm.amendSwarm = (given) =>
              changes.reduce((spec, each) => each.swarm?.(spec) ?? spec, given);
            session.swarm.amendBalancer = (given) =>
              changes.reduce((config, each) => each.balancer?.(config) ?? config, given);
            for (const { commands } of changes) if (commands) session.fibers.start(commands(session.swarm));
          };
          for (const { onSession } of changes) onSession?.(session);
          amendSwarm();
          session.onWorldReplaced(amendSwarm);
          // The services of a saved swarm were created with the world.
          if (session.beginning.cluster.content?.services !== undefined) session.reset(session.beginning);
          return workload.start(session, io);
        },
      },
      (cluster) => changes.reduce((all, change) => change.cluster?.(all) ?? all, cluster),
    );
  };
}
