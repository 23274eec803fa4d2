// The Go type of a context, as `docker context inspect` shows it.

import { any, map, struct, text } from '../../engine/api/schema.ts';

export const contextListing = struct('context.contextWithTLSListing', {
  Name: text,
  Metadata: any,
  Endpoints: map(any),
  TLSMaterial: map(any),
  Storage: struct('store.StorageInfo', { MetadataPath: text, TLSPath: text }),
});
