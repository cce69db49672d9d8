"""Celery with its prefork pool, on Redis or RabbitMQ."""

from typing import Any

import celery
import celery.apps.worker
import celery.concurrency.prefork
import celery.worker.consumer
from celery.signals import worker_ready
from kombu import Exchange, Queue

from experiment import Setup, State
from handler import StepFailed, announce, handle


def configuration(setup: Setup) -> dict[str, Any]:
    settings = setup.experiment.settings
    lease, hold, sweep = (settings.seconds(key) for key in ("lease", "max_hold", "sweep"))
    # Remote control would connect the workers of all experiments on a broker.
    config: dict[str, Any] = {"task_default_queue": setup.queue, "worker_enable_remote_control": False}
    if setup.experiment.system == "celery_redis":
        options: dict[str, Any] = {"visibility_timeout": lease} if lease else {}
        if sweep:
            # A worker that is killed in a sweep keeps the lock, by default for five minutes.
            options |= {"unacked_restore_interval": sweep, "unacked_restore_throttle": 1, "unacked_mutex_expire": 2}
        config |= {"broker_url": f"redis://127.0.0.1:{setup.port}", "broker_transport_options": options}
    else:
        config["broker_url"] = f"amqp://127.0.0.1:{setup.port}"
        if settings.chosen("await", True):
            config["broker_transport_options"] = {"confirm_publish": True}
        if lease:
            config["broker_heartbeat"] = round(lease / 3)
        if hold:
            arguments = {"x-consumer-timeout": round(hold * 1000)}
            config["task_queues"] = [Queue(setup.queue, Exchange(setup.queue), setup.queue, queue_arguments=arguments)]
    if settings.get("ack") == "after":
        config["task_acks_late"] = True
    if concurrency := settings.chosen("concurrency", 1):
        config["worker_concurrency"] = concurrency
    if "prefetch" in settings:
        config["worker_prefetch_multiplier"] = settings["prefetch"] + 1
    if "max_runtime" in settings:
        config["task_time_limit"] = settings.seconds("max_runtime")
    if settings.get("on_crash") == "requeue":
        config["task_reject_on_worker_lost"] = True
    return config


def application(setup: Setup) -> Any:
    settings = setup.experiment.settings
    app = celery.Celery("experiment")
    app.conf.update(configuration(setup))

    def run(task: Any, trigger: int) -> None:
        if handle(setup, trigger):
            return
        if "max_deliveries" not in settings:
            raise StepFailed
        wait = settings.seconds("backoff")
        countdown = wait and wait * settings.get("factor", 2) ** task.request.retries
        raise task.retry(countdown=countdown, max_retries=settings["max_deliveries"] - 1)

    app.task(run, name="work", bind=True)
    return app


class Client:
    def __init__(self, setup: Setup) -> None:
        self.setup, self.app = setup, application(setup)
        self.on_redis = setup.experiment.system == "celery_redis"

    def prepare(self) -> str:
        with self.app.connection_for_write() as connection:
            channel = connection.channel()
            self.app.amqp.queues[self.setup.queue](channel).declare()
            if self.on_redis:
                return f"Redis {channel.client.info('server')['redis_version']}"
            return f"RabbitMQ {connection.connection.server_properties['version']}"

    def send(self, trigger: int, identity: str) -> None:
        self.app.tasks["work"].apply_async([trigger], countdown=self.setup.experiment.settings.seconds("delay"))

    def state(self) -> State:
        with self.app.connection_for_write() as connection:
            channel = connection.channel()
            if self.on_redis:
                counts = channel.client.pipeline().llen(self.setup.queue).hlen(channel.unacked_key).execute()
                return State(sum(counts))
            return State(channel.queue_declare(self.setup.queue, passive=True).message_count)


def work(setup: Setup) -> None:
    worker_ready.connect(lambda **_: announce(setup), weak=False)
    options = [f"--hostname=worker-{setup.process}@localhost", "--loglevel=INFO"]
    application(setup).worker_main(["worker", *options, "--without-gossip", "--without-mingle", "--without-heartbeat"])
