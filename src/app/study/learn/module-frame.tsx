import type { ReactNode, Ref } from 'react';
import { useTranslation } from 'react-i18next';
import type { PathStep } from '../../platform/progress/learning-path.ts';
import type { ModuleRoute } from '../../platform/routes/module-route.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import {
  ContinueLink,
  useNextStep,
  useShortCoursePosition,
  useStepAction,
} from '../../shell/continue-link.tsx';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { formatModuleTitle } from '../../shell/module-title.ts';

/** The label and effect of a page's main button. */
export interface PageAction {
  readonly label: string;
  readonly run: () => void;
}

const COURSE_MAP = hrefOf({ screen: 'course', unknown: null });

/** Returns the action that follows the last page: back to the page that linked here, or on to the next step. */
export function useExit({ back, isPresented }: ModuleRoute, step: PathStep): PageAction {
  const { t } = useTranslation('learn');
  const next = useNextStep(step.id);
  const actionFor = useStepAction();
  if (back !== null || isPresented || next === null)
    return { label: t('finish'), run: () => location.assign(back ?? COURSE_MAP) };
  const { label, href, onOpen } = actionFor(next);
  return {
    label,
    run: () => {
      onOpen();
      location.assign(href);
    },
  };
}

/** Surrounds a page with the module's title, the progress and the ways to leave. */
export function ModuleFrame(props: {
  readonly route: ModuleRoute;
  readonly step: PathStep;
  readonly pageCount: number;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('learn');
  const { route, step, pageCount } = props;
  const isOnPath = route.back === null && !route.isPresented;
  const coursePosition = useShortCoursePosition(step.id);
  const position = t(`position.${route.part}`, { page: route.page, all: pageCount });
  return (
    <div className="app-screen learn" data-presented={route.isPresented}>
      <header className="learn-header">
        <p>{(isOnPath && coursePosition) || formatModuleTitle(step.module)}</p>
        <label className="learn-progress">
          <span>{position}</span>
          <progress value={route.page} max={pageCount} />
        </label>
        <nav className="app-row" aria-label={t('navigation')}>
          {isOnPath && (
            <ContinueLink afterId={step.id} kind="quiet">
              {t('skip')}
            </ContinueLink>
          )}
          <LinkButton kind="quiet" href={route.back ?? COURSE_MAP}>
            {t(route.back === null ? 'courseMap' : 'close')}
          </LinkButton>
        </nav>
      </header>
      <main id="main" tabIndex={-1}>
        {props.children}
      </main>
    </div>
  );
}

/** The buttons at the end of a page. */
export function PageButtons(props: {
  readonly route: ModuleRoute;
  readonly action: PageAction;
  readonly isUnavailable?: boolean;
  readonly ref?: Ref<HTMLButtonElement>;
  readonly children?: ReactNode;
}) {
  const { t } = useTranslation('learn');
  const { route, action, isUnavailable = false } = props;
  return (
    <div className="app-row learn-buttons">
      <ActionButton
        ref={props.ref}
        type="submit"
        kind="primary"
        isDisabled={isUnavailable}
        // Being the submit button lets Enter press it from an answer option. The form is never sent.
        onClickCapture={(event) => event.preventDefault()}
        onPress={action.run}
      >
        {action.label}
      </ActionButton>
      {props.children}
      {route.page > 1 && (
        <LinkButton kind="quiet" href={hrefOf({ ...route, page: route.page - 1 })}>
          {t('previous')}
        </LinkButton>
      )}
    </div>
  );
}
