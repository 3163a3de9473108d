<?php
// Symfony Messenger: jobs in a stream with a consumer group. See work.mjs.
//
// A job that was taken stays pending until it is acknowledged: the worker gets it again when it has connected again. So
// no job is lost, and none runs after it was acknowledged.

use Symfony\Component\Messenger\Bridge\Redis\Transport\Connection;
use Symfony\Component\Messenger\Bridge\Redis\Transport\RedisTransport;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Transport\Serialization\PhpSerializer;

require '/usr/share/php/Symfony/Component/Messenger/Bridge/Redis/autoload.php';

final class Job
{
    public function __construct(public readonly int $number) {}
}

final class Worker
{
    private ?RedisTransport $transport = null;
    private array $missing = []; // added and not run yet
    private array $runs = [];
    private array $completed = [];
    private int $added = 0;
    private int $again = 0;
    private int $errors = 0;

    public function __construct(private string $address) {}

    // False if it is not known whether the job was added.
    public function add(): bool
    {
        $number = $this->added++;
        $isAdded = $this->attempt(fn ($transport) => $transport->send(new Envelope(new Job($number)))) !== null;
        if ($isAdded) $this->missing[$number] = true;
        return $isAdded;
    }

    // False if there is no job.
    public function work(): bool
    {
        $jobs = $this->attempt(fn ($transport) => $transport->get());
        foreach ($jobs ?? [] as $job) {
            $this->run($job->getMessage()->number);
            $isCompleted = $this->attempt(fn ($transport) => $transport->ack($job) ?? true);
            if ($isCompleted) $this->completed[$job->getMessage()->number] = true;
        }
        return $jobs !== [];
    }

    private function run(int $number): void
    {
        if (isset($this->completed[$number])) fail("job $number was run after it was completed");
        unset($this->missing[$number]);
        if (isset($this->runs[$number])) {
            $this->again++;
            return;
        }
        $this->runs[$number] = true;
        if (count($this->runs) % 10 === 0) say(count($this->runs) . ' done');
    }

    // Answers null after an error of the connection, and connects again the next time.
    private function attempt(callable $request): mixed
    {
        try {
            $this->transport ??= new RedisTransport(
                Connection::fromDsn($this->address, ['delete_after_ack' => true]),
                new PhpSerializer(),
            );
            return $request($this->transport);
        } catch (Exception $error) {
            say($error->getMessage());
            $this->errors++;
            $this->transport = null;
            usleep(100_000); // leaves the processor to the node that starts again
            return null;
        }
    }

    public function end(): void
    {
        if ($this->missing) fail('never run: ' . implode(' ', array_keys($this->missing)));
        $done = count($this->runs);
        say("end: $done done, 0 lost, {$this->again} again, {$this->errors} errors");
    }
}

function say(string $line): void
{
    echo "$line\n";
}

function fail(string $why): never
{
    say($why);
    exit(1);
}

$worker = new Worker("redis://127.0.0.1:$argv[1]/mails/workers/worker");
stream_set_blocking(STDIN, false);
while (fread(STDIN, 1) === '' && !feof(STDIN)) {
    $worker->add();
    $worker->work();
    if (file_exists((string) getenv('REST_FILE'))) usleep(120_000);
}
while ($worker->work());
$worker->end();
