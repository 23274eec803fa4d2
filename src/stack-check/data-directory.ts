// Where a service keeps its data, as far as its command, environment and mounts show.

import type { ContainerSpec } from '../model/spec.ts';
import type { ImageProfile } from './images.ts';
import { isDataTarget } from './storage.ts';

/** The flags and variables that move the data directory, by kind of image. */
const directoryOptions: ReadonlyMap<string, string> = new Map(
  Object.entries({
    postgres: '-D data_directory PGDATA POSTGRESQL_DATA_DIR',
    patroni: 'PGDATA PATRONI_POSTGRESQL_DATA_DIR',
    mysql: '--datadir',
    mariadb: '--datadir',
    galera: '--datadir',
    mongo: '--dbpath',
    mssql: 'MSSQL_DATA_DIR',
    influxdb: '--engine-path --data-dir INFLUXD_ENGINE_PATH INFLUXDB_DATA_DIR',
    cockroach: '--store',
    etcd: '--data-dir ETCD_DATA_DIR',
    elasticsearch: 'path.data -Epath.data',
    redis: '--dir',
    rabbitmq: 'RABBITMQ_MNESIA_BASE RABBITMQ_MNESIA_DIR',
    kafka: 'KAFKA_LOG_DIRS KAFKA_CFG_LOG_DIRS',
    nats: '-sd --store_dir',
    prometheus: '--storage.tsdb.path',
    alertmanager: '--storage.path',
    grafana: 'GF_PATHS_DATA',
    portainer: '--data',
    registry: 'REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY',
    jenkins: 'JENKINS_HOME',
    vaultwarden: 'DATA_FOLDER',
    consul: '-data-dir --data-dir',
  }),
);

/** The command and the environment as one string. Flags come first, because they override variables. */
export function settingsOf({ command, args, env }: ContainerSpec): string {
  return [...command, ...args, ...env].join(' ');
}

/** @param options space-separated flags and variables */
export function optionValue(settings: string, options: string): string | undefined {
  const names = options.replaceAll('.', '\\.').replaceAll(' ', '|');
  return new RegExp(`(?:^|[\\s"'])(?:${names})[= ]["']?([^\\s"';]*)`).exec(settings)?.[1];
}

/** The profile with the data directories of this container. */
export function withDataDirectory(profile: ImageProfile, container: ContainerSpec): ImageProfile {
  const { kind = '', data, declaresVolume, isDataGuessed } = profile;
  if (data?.length === 0) return profile;
  const settings = settingsOf(container);
  const options = directoryOptions.get(kind);
  const paths = options === undefined ? undefined : optionValue(settings, options)?.split(',');
  if (paths !== undefined)
    return {
      ...profile,
      data: paths.every((path) => path.startsWith('/')) ? paths : undefined,
      declaresVolume: declaresVolume && paths[0] === data?.[0],
    };
  if (data?.[0] === '/data/db' && /--configsvr\b/.test(settings))
    return { ...profile, data: ['/data/configdb'] };
  const isConfirmed = container.mounts.some(({ target }) => isDataTarget(target, profile));
  return isDataGuessed && !isConfirmed ? { ...profile, data: undefined } : profile;
}
