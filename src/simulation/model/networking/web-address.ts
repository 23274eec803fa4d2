// The address of a site, such as `https://shop.example/api`. TLS is not simulated, so the scheme only gives the port.

export interface WebAddress {
  readonly isTls: boolean;
  /** In lower case, or `anyHost`. */
  readonly host: string;
  readonly port: number;
  /** Starts with a slash. */
  readonly path: string;
}

export const anyHost = '*';

export function usualPort(isTls: boolean): number {
  return isTls ? 443 : 80;
}

export function isWebAddress(text: string): boolean {
  return /^https?:\/\//i.test(text);
}

/** Undefined if the text is none. */
export function parseWebAddress(text: string): WebAddress | undefined {
  const [, secure, host, digits, path = '/'] =
    /^http(s)?:\/\/(\*|(?:\*\.)?[\w.-]+)(?::(\d+))?(\/\S*)?$/i.exec(text) ?? [];
  const isTls = secure !== undefined;
  const port = digits === undefined ? usualPort(isTls) : Number(digits);
  return host === undefined || port < 1 || port > 65_535
    ? undefined
    : { isTls, host: host.toLowerCase(), port, path };
}

export function formatWebAddress({ isTls, host, port, path }: WebAddress): string {
  return `http${isTls ? 's' : ''}://${host}${port === usualPort(isTls) ? '' : `:${port}`}${path === '/' ? '' : path}`;
}
