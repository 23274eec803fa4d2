// The valid keys of Traefik's static configuration file, since version 2 (traefik: pkg/config/static).
// Traefik ignores an unknown top-level key, but exits if a nested key is unknown.

const provider = `allowemptyservices constraints defaultrule endpoint exposedbydefault httpclienttimeout network
  password tls usebindportip username watch`;

/** The valid children of each key. `*` is a name that the user chooses. Unlisted parents are not checked. */
const keysByParent: Readonly<Record<string, string>> = {
  providers: `consul consulcatalog docker ecs etcd file http knative kubernetescrd kubernetesgateway kubernetesingress
    kubernetesingressnginx marathon nomad plugin precedence providersthrottleduration rancher redis rest swarm zookeeper`,
  'providers.docker': `${provider} swarmmode swarmmoderefreshseconds`,
  'providers.swarm': `${provider} refreshseconds`,
  'providers.file': 'debugloggeneratedtemplate directory filename watch',
  'entrypoints.*': `address allowacmebypass asdefault forwardedheaders http http2 http3 observability proxyprotocol
    reuseport transport udp`,
  'entrypoints.*.http':
    'encodedcharacters encodequerysemicolons maxheaderbytes middlewares redirections sanitizepath tls',
  'entrypoints.*.http.redirections': 'entrypoint',
  'entrypoints.*.http.redirections.entrypoint': 'permanent priority scheme to',
  'entrypoints.*.http.tls': 'certresolver domains options',
  'entrypoints.*.forwardedheaders': 'connection insecure notappendxforwardedfor trustedips',
  api: 'basepath dashboard dashboardname debug disabledashboardad insecure',
  log: 'compress filepath format level maxage maxbackups maxsize nocolor otlp',
  accesslog: 'addinternals bufferingsize dualoutput fields filepath filters format otlp',
  global: 'checknewversion notappendxforwardedfor sendanonymoususage',
  ping: 'entrypoint manualrouting terminatingstatuscode',
  serverstransport: 'forwardingtimeouts insecureskipverify maxidleconnsperhost rootcas spiffe',
  'certificatesresolvers.*': 'acme tailscale',
  'certificatesresolvers.*.acme': `cacertificates caserver caservername casystemcertpool certificatesduration
    certificatetimeout clientresponseheadertimeout clienttimeout disablecommonname dnschallenge eab email emailaddresses
    httpchallenge keytype preferredchain profile storage tlschallenge`,
  'certificatesresolvers.*.acme.httpchallenge': 'delay entrypoint',
};

/**
 * Returns the first unknown key, and the keys that are valid at its position.
 * @param settings as `KEY=VALUE`, in lower case
 */
export function findUnknownKey(
  settings: readonly string[],
): { readonly name: string; readonly known: readonly string[] } | undefined {
  for (const setting of settings) {
    const steps = setting.replace(/=.*/s, '').split('.');
    const hasName = steps[0] === 'entrypoints' || steps[0] === 'certificatesresolvers';
    const path = hasName ? steps.toSpliced(1, 1, '*') : steps;
    for (const [index, name] of path.entries()) {
      const parent = path.slice(0, index).join('.');
      const known = Object.hasOwn(keysByParent, parent) ? keysByParent[parent]?.split(/\s+/) : undefined;
      if (known?.includes(name) === false) return { name, known };
    }
  }
  return undefined;
}
