import { describeComponent } from '#content';
import { translate } from '#i18n';

export const formatComponentName = (name: string): string => describeComponent(name, translate);
