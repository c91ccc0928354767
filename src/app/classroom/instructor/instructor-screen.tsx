import { useTranslation } from 'react-i18next';
import type { InstructorSubroute } from '../../platform/routes/route.ts';
import { Card } from '../../shell/controls/card.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { InstructorSession, SignInForm } from './account/instructor-session.tsx';
import { AtOwnAddress } from './admission/own-address.tsx';
import { ClassViewRouter } from './class-pages.tsx';
import { InstructorHomePage } from './home/instructor-home-page.tsx';

/** The instructor dashboard. After sign-in, it shows the class list or the selected class. */
export function InstructorScreen({
  classId,
  view,
}: {
  readonly classId: string | null;
  readonly view: InstructorSubroute;
}) {
  const { t } = useTranslation('class');
  const signIn = (onToken: (token: string) => void) => (
    <div className="app-screen">
      <Card as="main" className="class-join" id="main" tabIndex={-1}>
        <h1>{t('trainer.title')}</h1>
        <SignInForm onToken={onToken} />
      </Card>
    </div>
  );
  return (
    <AtOwnAddress>
      <InstructorSession loading={<LoadingScreen />} signIn={signIn}>
        {(onToken) =>
          classId === null ? (
            <InstructorHomePage onToken={onToken} />
          ) : (
            <ClassViewRouter key={classId} classId={classId} view={view} />
          )
        }
      </InstructorSession>
    </AtOwnAddress>
  );
}
