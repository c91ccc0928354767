import type { CommandOf, Device, World } from '#domain';
import { findCableAtPort, rows } from '#domain/selectors';
import { t } from '#i18n';

/**
 * Returns the coach's reason for connecting a cable. For a second power cord or storage path, it is
 * redundancy.
 */
export function explainCablePurpose(
  world: World,
  { from, to, cableKind }: CommandOf<'connectCable'>,
): string {
  const port = world.entities.port[from]?.portKind === 'outlet' ? to : from;
  const device = rows(world, 'device').find(({ ports }) => ports.includes(port));
  const isRedundant =
    device?.ports.some((id) => findCableAtPort(world, id)?.cableKind === cableKind) === true;
  const values = { device: device?.name ?? '' };
  return isRedundant && (cableKind === 'power' || cableKind === 'fc')
    ? t(`coach:redundantCable.${cableKind}`, values)
    : t(`coach:cable.${cableKind}`, values);
}

/** Explains why a device must be turned on at this point. */
export function explainPowerOnStep(world: World, { deviceKind }: Device): string {
  if (deviceKind !== 'server') return t('coach:task.device');
  return t(world.cluster === null ? 'coach:task.firstServer' : 'coach:task.standbyServer');
}
