// The labels that Traefik can decode. Traefik skips a service that has any other label (traefik: pkg/config/dynamic).

import type { Labels } from '../spec.ts';

const authOptions = 'users usersFile realm removeHeader:bool headerField';

/** The options below each key. `*` stands for any further keys, and a suffix such as `:int` gives a type. */
const optionsByKey: Readonly<Record<string, string>> = {
  routers: `rule ruleSyntax entryPoints middlewares service priority:int tls:bool observability.* respondingTimeouts.*`,
  'routers.tls': 'options certResolver domains.main domains.sans',
  services: 'middlewares',
  'services.loadBalancer': `sticky:bool strategy passHostHeader:bool serversTransport passiveHealthCheck.*
    responseForwarding.flushInterval:time sticky.cookie:bool`,
  'services.loadBalancer.server': 'port:int scheme url weight:int preservePath:bool',
  'services.loadBalancer.sticky.cookie': 'name secure:bool httpOnly:bool sameSite maxAge:int path domain',
  'services.loadBalancer.healthCheck': `scheme mode path method status:int port:int interval:time
    unhealthyInterval:time timeout:time hostname followRedirects:bool headers.*`,
  middlewares: `addPrefix.prefix chain.middlewares compress:bool contentType:bool contentType.autoDetect:bool
    encodedCharacters.* grpcWeb.allowOrigins passTLSClientCert.* plugin.* replacePath.path stripPrefixRegex.regex`,
  'middlewares.basicAuth': authOptions,
  'middlewares.digestAuth': authOptions,
  'middlewares.buffering': `maxRequestBodyBytes:int memRequestBodyBytes:int maxResponseBodyBytes:int
    memResponseBodyBytes:int retryExpression`,
  'middlewares.circuitBreaker':
    'expression checkPeriod:time fallbackDuration:time recoveryDuration:time responseCode:int',
  'middlewares.compress':
    'excludedContentTypes includedContentTypes minResponseBodyBytes:int encodings defaultEncoding',
  'middlewares.errors': 'status:statuses statusRewrites.* service query errorRequestHeaders',
  'middlewares.forwardAuth': `address tls.* trustForwardHeader:bool authResponseHeaders authResponseHeadersRegex
    authRequestHeaders maxResponseBodySize:int addAuthCookiesToResponse headerField forwardBody:bool maxBodySize:int
    preserveLocationHeader:bool preserveRequestMethod:bool authSigninURL`,
  'middlewares.headers': `customRequestHeaders.* customResponseHeaders.* accessControlAllowCredentials:bool
    accessControlAllowHeaders accessControlAllowMethods accessControlAllowOrigin accessControlAllowOriginList
    accessControlAllowOriginListRegex accessControlExposeHeaders accessControlMaxAge:int addVaryHeader:bool
    allowedHosts hostsProxyHeaders sslProxyHeaders.* stsSeconds:int stsIncludeSubdomains:bool stsPreload:bool
    forceSTSHeader:bool frameDeny:bool customFrameOptionsValue contentTypeNosniff:bool browserXSSFilter:bool
    customBrowserXSSValue contentSecurityPolicy contentSecurityPolicyReportOnly publicKey referrerPolicy
    permissionsPolicy isDevelopment:bool featurePolicy sslRedirect:bool sslTemporaryRedirect:bool sslHost
    sslForceHost:bool`,
  'middlewares.inFlightReq': 'amount:int sourceCriterion.*',
  'middlewares.ipAllowList': 'sourceRange:ranges ipStrategy:bool ipStrategy.* rejectStatusCode:int',
  'middlewares.ipWhiteList': 'sourceRange:ranges ipStrategy:bool ipStrategy.*',
  'middlewares.rateLimit': 'average:int period:time burst:int sourceCriterion.* redis.*',
  'middlewares.redirectRegex': 'regex replacement permanent:bool',
  'middlewares.redirectScheme': 'scheme port permanent:bool',
  'middlewares.replacePathRegex': 'regex replacement',
  'middlewares.retry': `attempts:int timeout:time initialInterval:time maxRequestBodyBytes:int status
    disableRetryOnNetworkError:bool retryNonIdempotentMethod:bool`,
  'middlewares.stripPrefix': 'prefixes forceSlash:bool',
};

/** By major version, the options that this version lacks. */
const lackedBy = {
  2: /^routers\.(?:rulesyntax|observability|respondingtimeouts)/,
  3: /^middlewares\.headers\.accesscontrolalloworigin$/,
};

const anyValue = /^/;
const valuesByType: Readonly<Record<string, RegExp>> = {
  bool: /^(?:[01tf]|true|false)$/i,
  ranges: /^(?: *(?:\d+(?:\.\d+){3}|[\da-f]*:[\da-f:.]*)(?:\/\d+)? *(?:,|$))+$/i,
  statuses: /^\d[\d, -]*$/,
  int: /^[-+]?\d+$/,
  time: /^(?:\d+|(?:[\d.]+(?:[nuµm]?s|m|h))+)$/,
};

const valuesByOption: ReadonlyMap<string, RegExp> = new Map(
  Object.entries(optionsByKey).flatMap(([key, options]) =>
    options.split(/\s+/).map((option) => {
      const [name, type = ''] = option.split(':');
      return [`${key}.${name}`.toLowerCase(), valuesByType[type] ?? anyValue] as const;
    }),
  ),
);

/** The values that a label may have. Undefined if Traefik does not know it. */
function valuesOf(major: 2 | 3, label: string): RegExp | undefined {
  const key = label.toLowerCase().replace(/\[\d+\]/g, '');
  if (!key.startsWith('traefik.http.')) return anyValue;
  const [, , section, , ...steps] = key.split('.');
  if (section === 'serverstransports') return anyValue;
  const option = [section, ...steps].join('.');
  if (lackedBy[major].test(option)) return undefined;
  const isOpen = (_: string, i: number): boolean =>
    valuesByOption.has([section, ...steps.slice(0, i), '*'].join('.'));
  return valuesByOption.get(option) ?? (steps.some(isOpen) ? anyValue : undefined);
}

export function findUnknownLabel(major: 2 | 3, labels: Labels): string | undefined {
  return labels.find(([key]) => valuesOf(major, key) === undefined)?.[0];
}

/**
 * The key of the first label whose value has the wrong type. That is not necessarily a mistake, because the value may
 * be the placeholder of a variable.
 */
export function findUnreadableLabel(major: 2 | 3, labels: Labels): string | undefined {
  return labels.find(([key, value]) => valuesOf(major, key)?.test(value) === false)?.[0];
}
