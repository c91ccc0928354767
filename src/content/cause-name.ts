import type { serviceComponents } from '#domain/selectors';
import type { Translate } from '#i18n';

/** The components that are not named after an object of the cluster. */
const services: Readonly<Record<(typeof serviceComponents)[number], true>> = {
  'service-account': true,
  'active-directory': true,
  'dns-service': true,
  router: true,
};

/** Returns the display name of a component that an incident report can name. */
export const describeComponent = (name: string, translate: Translate): string =>
  Object.hasOwn(services, name) ? translate(`incident:service.${name}`, {}) : name;

/** Names a cause in the terms of the incident report, as in "Clock skew (NODE2)". */
export function describeCause(kind: string, component: string | undefined, translate: Translate): string {
  const name = translate(`incident:cause.${kind}`, {});
  return component === undefined ? name : `${name} (${describeComponent(component, translate)})`;
}
