// Normalizes a service spec to the form docker sends: Go's field order and `omitempty` rules, regardless of
// how the engine encoded it.

import { serviceSpec } from '../../engine/api/service.ts';
import type { ServiceSpec } from '../../engine/api.ts';
import { encodeAs } from '../../engine/encoding/json.ts';
import { parseResponse } from '../client.ts';

export function normalizeSpec(spec: ServiceSpec): ServiceSpec {
  return parseResponse(encodeAs(serviceSpec, spec));
}
