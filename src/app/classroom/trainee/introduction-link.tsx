import { useTranslation } from 'react-i18next';
import { findModule } from '../../platform/progress/course-order.ts';
import { moduleRoute } from '../../platform/routes/module-route.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { localize } from '../../shell/module-title.ts';

const hrefOfIntroduction = (moduleId: string, isPresented: boolean): string =>
  hrefOf(moduleRoute(moduleId, 'introduction', { back: location.hash, isPresented }));

/** Opens a module's introduction, which ends by returning to this page. Renders nothing for an unknown module. */
export function IntroductionLink(props: {
  readonly moduleId: string | undefined;
  /** Opens the introduction for a projector. */
  readonly isPresented?: boolean;
  readonly isInToolbar?: boolean;
}) {
  const { t } = useTranslation('courses');
  const { isPresented = false, isInToolbar = false } = props;
  const module = findModule(props.moduleId ?? '');
  if (module === undefined) return null;
  const label = t(isPresented ? 'introduction.present' : 'introduction.open');
  return (
    <LinkButton
      kind={isInToolbar ? 'quiet' : undefined}
      size={isInToolbar ? undefined : 'small'}
      aria-label={`${label}: ${localize(module.title)}`}
      href={hrefOfIntroduction(module.id, isPresented)}
    >
      {label}
    </LinkButton>
  );
}
