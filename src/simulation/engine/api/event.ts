// Engine events: Go's type events.Message.

import { int64, labels, optional, struct, type TypeOf, text, textType } from './schema.ts';

export const event = struct('events.Message', {
  status: optional(text, 'Status'),
  id: optional(text, 'ID'),
  from: optional(text, 'From'),
  Type: textType('events.Type'),
  Action: textType('events.Action'),
  Actor: struct('events.Actor', { ID: text, Attributes: labels }),
  scope: optional(text, 'Scope'),
  time: optional(int64, 'Time'),
  timeNano: optional(int64, 'TimeNano'),
});
export type Event = TypeOf<typeof event>;
