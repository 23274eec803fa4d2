// The transaction interface. A transaction has an isolated view of the state while it runs, and results in a
// list of store actions.

import type { Draft } from 'immer';
import type { Kind, Records } from '../model/objects.ts';
import type { Reader } from './reader.ts';

export interface Transaction extends Reader {
  /** The writing manager's clock; the created and updated times of everything written. */
  readonly now: number;
  /**
   * True once the transaction has 200 changes or 1 179 648 estimated bytes: the writer should stop and write
   * the rest in the next one (R-R202).
   */
  readonly full: boolean;
  /**
   * Adds a record; the store fills `meta`.
   * @throws StoreError `object already exists`, `name conflicts with an existing object`
   */
  create<K extends Kind>(kind: K, record: Omit<Records[K], 'meta'>): Records[K];
  /**
   * Edits a record through an Immer draft. Do not keep anything from the draft outside the recipe. A recipe
   * that changes nothing writes nothing.
   * @throws StoreError `object does not exist`, `name conflicts with an existing object`
   * @internal The package's declarations must not import Immer, which users do not install.
   */
  update<K extends Kind>(kind: K, id: string, recipe: (draft: Draft<Records[K]>) => void): Records[K];
  /**
   * Replaces whole fields of a record: an alternative to `update` for code that writes many records. A draft
   * makes a write take more than three times as long and has no advantage when the new values are at hand.
   * Fields that equal the old value change nothing; objects are equal only to themselves.
   * @throws StoreError `object does not exist`, `name conflicts with an existing object`
   */
  assign<K extends Kind>(kind: K, id: string, fields: Partial<Omit<Records[K], 'id' | 'meta'>>): Records[K];
  /** @throws StoreError `object does not exist` */
  remove<K extends Kind>(kind: K, id: string): void;
}
