import { serviceComponents } from '#domain/selectors';
import { t } from '#i18n';

/** Returns the display name of a component that an incident report can name. */
export function formatComponentName(name: string): string {
  const service = serviceComponents.find((one) => one === name);
  return service === undefined ? name : t(`incident:service.${service}`);
}
