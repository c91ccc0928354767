import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandOf, World } from '#domain';
import { listBlockedUpgrades } from '#domain/selectors';
import { Button, Icon } from '#ui';
import { describeExchangeVersion } from '../../shared/exchange-version.ts';
import type { CommandRunner } from '../../shared/use-commands.tsx';
import { listPlannedUpgrades, listVersionMismatches } from '../model/upgrades.ts';

/** Names the current and the new version of each server in the upgrade confirmation. */
export function UpgradeSummary(props: {
  readonly world: World;
  readonly command: CommandOf<'upgradeVirtualServer'>;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { resource, together = [] } = props.command;
  return listPlannedUpgrades(props.world, [resource, ...together]).map(({ evs, node, target }) => (
    <p key={evs.id}>
      {t('upgrade.versions', {
        evs: evs.name,
        node,
        from: describeExchangeVersion(evs),
        to: describeExchangeVersion(target),
      })}
    </p>
  ));
}

/**
 * Shows completed and blocked upgrades (Y-15) and version mismatches (Y-18) above the panes. They are not message
 * boxes, because a group that keeps failing over would open one after another.
 */
export function UpgradeNotices(props: {
  readonly world: World;
  readonly commands: CommandRunner;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [dismissed, setDismissed] = useState<readonly unknown[]>([]);
  const blocked = listBlockedUpgrades(props.world);
  const mismatches = listVersionMismatches(props.world).filter(({ id }) => !dismissed.includes(id));
  // Only an upgrade that this window has seen is acknowledged.
  const [firstEvent] = useState(props.world.events.length);
  const upgrades = props.world.events
    .slice(firstEvent)
    .flatMap((event) => (event.type === 'evs.upgraded' && !dismissed.includes(event.id) ? event : []));
  if (blocked.length + mismatches.length + upgrades.length === 0) return null;
  return (
    <div className="cluadmin-notices">
      {blocked.map(({ id, name }) => (
        <div key={id}>
          <Icon name="event-warning" />
          <p role="alert">{t('upgrade.blocked', { evs: name })}</p>
          <Button onPress={() => props.commands.submit({ type: 'cancelVirtualServerUpgrade', server: name })}>
            {t('upgrade.cancel', { evs: name })}
          </Button>
        </div>
      ))}
      {upgrades.map(({ id, data }) => (
        <div key={id}>
          <Icon name="event-info" />
          <p role="status">{t('upgrade.done', { evs: data.evs })}</p>
          <Button onPress={() => setDismissed([...dismissed, id])}>{t('upgrade.dismiss')}</Button>
        </div>
      ))}
      {mismatches.map(({ id, data }) => (
        <div key={data.evs}>
          <Icon name="event-error" />
          <p role="alert">{t('upgrade.mismatch', { ...data })}</p>
          <Button onPress={() => setDismissed([...dismissed, id])}>{t('upgrade.dismiss')}</Button>
        </div>
      ))}
    </div>
  );
}
