import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import type { DeviceId, World } from '#domain';
import { formatNumber, t } from '#i18n';
import type { RatedTrial } from '#session';
import { type DeviceBadges, getDeviceBadgeStore } from '../../game/selection.ts';
import { findPartHardware } from '../../play/failure-test/playback.ts';
import type { Attempts } from './use-attempts.ts';
import type { Workbench } from './workbench.ts';

/** Returns the expected downtime of each device. A device that is a single point of failure gets an alarm. */
export function listResultBadges(world: World, trials: readonly RatedTrial[]): DeviceBadges {
  const totals = new Map<DeviceId, { readonly minutes: number; readonly isCritical: boolean }>();
  for (const { part, minutesPerYear, recovered, maintenance } of trials) {
    // A cable or a site has no single device to mark.
    const [device] =
      part.kind === 'cable' || part.kind === 'site' ? [] : findPartHardware(world, part).devices;
    if (device === undefined) continue;
    const { minutes = 0, isCritical = false } = totals.get(device) ?? {};
    totals.set(device, {
      minutes: minutes + minutesPerYear,
      isCritical: isCritical || (!recovered && !maintenance),
    });
  }
  return new Map(
    [...totals].map(([device, { minutes, isCritical }]) => {
      const name = t('challenge:results.badge', {
        minutes: formatNumber(minutes, minutes > 0 && minutes < 10 ? 1 : 0),
      });
      return [device, [{ name, tone: isCritical ? 'alarm' : minutes > 0 ? 'warning' : 'good' }]];
    }),
  );
}

/** Marks the failure test's results on the equipment, for as long as they describe the design in the racks. */
export function useResultMarks({ session, world }: Workbench, { test, isOutdated }: Attempts): void {
  const { language } = useTranslation('challenge').i18n;
  const trials = test?.status === 'finished' && !isOutdated ? test.trials : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the badges contain translated text
  useEffect(() => {
    getDeviceBadgeStore(session).set(listResultBadges(world, trials ?? []));
  }, [session, world, trials, language]);
}
