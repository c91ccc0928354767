import { type ExchangeVersion, getExchangeBuild } from '#domain/selectors';
import { translate } from '#i18n';

/** Formats a version as System Manager does, such as "Version 6.5 (Build 7638.2: Service Pack 2)" (Y-13). */
export function describeExchangeVersion(installed: ExchangeVersion): string {
  const parts = getExchangeBuild(installed).split('.');
  const params = { version: parts.slice(0, 2).join('.'), build: parts.slice(2).join('.') };
  const pack = installed.servicePack;
  return pack === undefined
    ? translate('consoles-exchange:version.original', params)
    : translate('consoles-exchange:version.servicePack', { ...params, pack });
}
