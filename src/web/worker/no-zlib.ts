// Replaces `node:zlib` in browsers. just-bash imports it for tools that swarmlab does not use.

function refuse(): never {
  throw new Error('gzip is not there in a browser');
}

export const constants = {};
export const deflateSync = refuse;
export const gunzipSync = refuse;
export const gzipSync = refuse;
export const inflateSync = refuse;
