// State machine safety (I-27, I-22, I-31): a manager's store, and each of its snapshots, equals a reference
// model that has applied the committed entries up to the same index. A writer starts from the current record.
//
// The records that an entry writes are compared when it is applied. All tables and indexes are compared after
// a restart, after a received snapshot, and whenever a leader has finished its pending writes.

import type { ManagerState } from '../../manager/state.ts';
import { equalData } from '../../model/equal.ts';
import { kinds } from '../../model/objects.ts';
import { hashesOf } from '../../store/hashes.ts';
import { hashStore, reader } from '../../store/store.ts';
import type { Invariant } from '../harness/invariant.ts';
import { actionsOf, ReferenceStore } from './reference-store.ts';

export const storeMatchesLog: Invariant = {
  id: 'state/store-matches-log',
  name: "a manager's records, indexes and snapshots equal a reference model that has applied the same entries",
  watch(assert, { history }) {
    /** The state before the first entry of the history. */
    let base = new ReferenceStore(0, () => [], []);
    const models = new WeakMap<ManagerState, ReferenceStore>();

    function checkSnapshot({ raft, self }: ManagerState, model: ReferenceStore): void {
      const snapshot = raft.log.newestSnapshot;
      if (snapshot?.index !== model.index) return;
      const { store, removed } = snapshot.data;
      const wrong =
        model.findWrongTable((kind) => store.tables[kind]) ??
        ([...model.removed].every((id) => removed.includes(id)) ? undefined : 'the list of removed members');
      assert(
        wrong === undefined,
        () => `in the snapshot of ${self.host} at ${model.index}, ${wrong} is wrong`,
      );
    }

    function checkAll({ store, self, removed }: ManagerState, model: ReferenceStore): void {
      const state = reader(store);
      const wrong =
        model.findWrongTable(state.list) ??
        model.findWrongLookup(state) ??
        ([...model.removed].every((id) => removed.has(id)) ? undefined : 'the list of removed members') ??
        (hashStore(store) === hashesOf(store.tables).whole ? undefined : 'the incremental hash');
      assert(wrong === undefined, () => `on ${self.host} at applied index ${model.index}, ${wrong} is wrong`);
    }

    /** Applies the entries that the manager has applied since the last call. */
    function advance(manager: ManagerState, model: ReferenceStore): void {
      const { store, self } = manager;
      const from = model.index;
      for (let index = from + 1; index <= store.version; index++) {
        const entry = history.entry(index)?.entry;
        assert(entry !== undefined, () => `${self.host} has applied entry ${index}, which is not committed`);
        const stale = entry && model.apply(entry);
        assert(
          stale === undefined,
          () => `entry ${index} writes ${stale?.kind} ${stale?.id} from a stale copy`,
        );
        checkSnapshot(manager, model);
      }
      for (let index = from + 1; index <= store.version; index++) {
        const entry = history.entry(index)?.entry;
        for (const { kind, id } of entry === undefined ? [] : actionsOf(entry)) {
          assert(
            equalData(store.tables[kind].get(id), model.table(kind).get(id)),
            () => `${kind} ${id} on ${self.host} differs from the log at applied index ${store.version}`,
          );
        }
      }
      const wrong = kinds.find((kind) => store.tables[kind].size !== model.table(kind).size);
      assert(wrong === undefined, () => `${self.host} has the wrong number of ${wrong}s at ${store.version}`);
    }

    return {
      only: { manager: ['applied'] },
      committed({ index, entry }) {
        if (entry === undefined) base = new ReferenceStore(index, history.state.list, history.removed);
      },
      manager({ manager, now }) {
        // In a loaded world, a manager may be behind the first state that was seen.
        if (now.applied < base.index) return;
        const known = models.get(manager);
        const model = known !== undefined && known.index >= base.index ? known : base.copy();
        models.set(manager, model);
        const hasSkipped = model.index < manager.raft.log.baseIndex;
        advance(manager, model);
        if (model !== known || hasSkipped) checkAll(manager, model);
      },
      leadership: ({ manager }) => ({
        settled() {
          const model = models.get(manager);
          if (model?.index === manager.store.version) checkAll(manager, model);
        },
      }),
    };
  },
};
