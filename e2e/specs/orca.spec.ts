import { expect, launch, test } from '../fixtures/app.ts';
import { canRunOrca, Orca } from '../fixtures/orca.ts';

test.skip(!canRunOrca, 'needs the screen reader Orca, and no other Orca running');

test('the first two steps of the course, by ear', async ({ orrery }, testInfo) => {
  await using orca = new Orca();
  await orca.start();
  // No flag tells the app of the screen reader: it has to notice.
  await using app = await launch(orrery.data, { ORRERY_WARM_UP: 'off', ...orca.environment });
  await app.firstWindow();
  const timesSaid = (text: string): number => orca.speech.split(text).length - 1;

  async function runCommandOfStep(command: string): Promise<void> {
    await orca.press('ctrl+grave', command);
    await orca.press('Return', 'Terminal input');
    await orca.press('Return');
  }

  try {
    await orca.says('Start learning');
    await orca.press('Return', 'Your first app. Step 1 of 7: Start a web server.');
    await orca.says('Control+Shift+X goes to the lesson and back');
    await runCommandOfStep('kubectl create deployment hello');
    await orca.says('Step 2 of 7: Give it an address.');
    await runCommandOfStep('kubectl expose deployment hello');
    await orca.says('Step 3 of 7');
  } finally {
    await testInfo.attach('speech', { body: orca.speech });
  }

  const story = [
    'Start the web server nginx',
    'Step 1 is done',
    'Create a Service',
    'service/hello exposed',
    'matches Service',
    'Step 2 is done',
  ];
  expect(story.map(timesSaid)).toEqual(story.map(() => 1));
  expect(story.toSorted((a, b) => orca.speech.indexOf(a) - orca.speech.indexOf(b))).toEqual(story);
  expect(orca.speech).not.toMatch(/Pod of .?hello.? has been deleted|4 ready replicas/);
});
