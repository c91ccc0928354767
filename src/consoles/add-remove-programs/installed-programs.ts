import type { TFunction } from 'i18next';
import type { ComputerNode } from '#domain';
import type { IconName } from '#ui';
import { describeExchangeVersion } from '../shared/exchange-version.ts';

export interface InstalledProgram {
  readonly id: 'exchange' | 'virusScanner' | 'servicePack';
  readonly name: string;
  readonly icon: IconName;
  /** The version, or the reason that the installation is not complete. */
  readonly details: string;
}

/** Lists the programs and updates on a server. A removed scanner is listed until its driver unloads (K-2). */
export function listInstalledPrograms(
  t: TFunction<'consoles-windows'>,
  { exchange, virusScanner, servicePack, servicePackAfterRestart }: ComputerNode,
): readonly InstalledProgram[] {
  const programs: InstalledProgram[] = [];
  if (exchange !== null)
    programs.push({
      id: 'exchange',
      name: t(exchange.version === '2000' ? 'programs.exchange2000' : 'programs.exchange2003'),
      icon: 'exchange',
      details: exchange.partlyUpdated ? t('programs.incomplete') : describeExchangeVersion(exchange),
    });
  if (virusScanner !== undefined)
    programs.push({
      id: 'virusScanner',
      name: t('programs.virusScanner'),
      icon: 'search',
      details: t(virusScanner === 'uninstalled' ? 'programs.removalPending' : 'programs.filterDriver'),
    });
  const pack = servicePackAfterRestart ?? servicePack;
  if (pack !== undefined)
    programs.push({
      id: 'servicePack',
      name: t('programs.servicePack', { pack }),
      icon: 'settings',
      details: t(servicePackAfterRestart === undefined ? 'programs.update' : 'programs.installationPending'),
    });
  return programs;
}
