// Normalizes a service spec to the form docker sends: Go's field order and `omitempty` rules, regardless of
// how the engine encoded it.

import { serviceSpec } from '../../engine/api/service.ts';
import type { ServiceSpec } from '../../engine/api.ts';
import { encodeAs } from '../../engine/json.ts';
import { parseAnswer } from '../client.ts';

export function specForm(spec: ServiceSpec): ServiceSpec {
  return parseAnswer(encodeAs(serviceSpec, spec));
}
