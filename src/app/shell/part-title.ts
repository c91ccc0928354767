import { formatPortLabel } from '#content';
import { translate } from '#i18n';

/** Names a replaceable part in a list or at the start of a line, as in `Drive 3 of ARRAY1`. */
export const formatPartTitle = (name: string): string =>
  formatPortLabel(name, translate).replace(/^./, (first) => first.toUpperCase());
